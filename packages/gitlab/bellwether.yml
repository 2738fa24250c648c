# A job with `extends: .bellwether` finds a broker at kafka:9092, and its control address at kafka:9090.
# Set BELLWETHER_IMAGE to the image's name in your registry, and BELLWETHER_ARGS to further arguments of the broker.
#
# GitLab passes all of a job's variables to its services. The image's usual entry point would take the job's KAFKA_*
# variables for the broker's settings, so this one reads none of them.
.bellwether-service: &service
  name: $BELLWETHER_IMAGE
  alias: kafka
  entrypoint:
    - sh
    - -c
    - >-
      exec bellwether broker --listen 0.0.0.0:9092 --advertise kafka:9092 --control 0.0.0.0:9090
      ${BELLWETHER_SCHEMA_REGISTRY:+--schema-registry $BELLWETHER_SCHEMA_REGISTRY} $BELLWETHER_ARGS

# A job's own list of services replaces this one. Such a job adds `- !reference [.bellwether-service]` to its list.
.bellwether:
  services:
    - *service
  variables:
    BELLWETHER_BOOTSTRAP: kafka:9092

# The same, with a Schema Registry.
.bellwether-schema-registry:
  extends: .bellwether
  variables:
    BELLWETHER_SCHEMA_REGISTRY: 0.0.0.0:8081
    BELLWETHER_SCHEMA_REGISTRY_URL: http://kafka:8081
