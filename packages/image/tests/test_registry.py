"""The Schema Registry in the image, and the commands with which set-ups call it."""

from container import PATIENCE, Container, Create, Image

BROKER = {"KAFKA_ADVERTISED_LISTENERS": "PLAINTEXT://kafka:9092"}
REGISTRY = {"SCHEMA_REGISTRY_HOST_NAME": "registry", "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS": "kafka:9092"}
JSON = "-H 'Content-Type: application/vnd.schemaregistry.v1+json'"

# Each line with its exit code and its output. Port 9 is closed, and port 7000 never responds.
CALLS = [
    ("curl -fsS $URL/subjects", 0, "[]"),
    (f"curl -sXPOST {JSON} -d @/schema $URL/subjects/a/versions -o /dev/null -w '%{{http_code}}\\n'", 0, "200\n"),
    ("tr -d \\\\n </schema | curl --json @- $URL/subjects/b/versions | grep -o '\"id\":'", 0, '"id":\n'),
    (f'curl -X PUT {JSON} --data \'{{"compatibility":"FULL"}}\' --url $URL/config', 0, '{"compatibility":"FULL"}'),
    ("curl -X DELETE localhost:8081/subjects/b", 0, "[1]"),
    ("curl --output /dev/null --silent --head --fail $URL/subjects", 0, ""),
    ("curl -si $URL | head -1", 0, "HTTP/1.1 200 OK\n"),
    ("curl -o body $URL/subjects/c/versions && grep -o 40401 body", 0, "40401\n"),
    ("curl -f $URL/subjects/c/versions 2>&1", 22, "curl: (22) The requested URL returned error: 404\n"),
    ("curl -s -w %{http_code} localhost:9 2>&1", 7, "000"),
    ("curl nowhere", 6, ""),
    ("curl -m 0.05 localhost:7000", 28, ""),
    ("curl -d @missing $URL", 26, ""),
    ("curl -w %{time_total} $URL", 2, ""),
    ("curl -m nan $URL", 2, ""),
    ("curl https://localhost:8081 2>&1 | grep -o 'not https'", 0, "not https\n"),
    ("wget -qT60 -O- $URL/subjects", 0, '["a"]'),
    ("wget --no-verbose --tries=1 --timeout=60 --spider $URL/subjects", 0, ""),
    ("wget -T 60 --spider $URL/subjects/c/versions", 1, ""),
    ("wget -T 0.05 -O- localhost:7000", 1, ""),
]


def shell(container: Container, line: str) -> tuple[int, str]:
    done = container.execute("/bin/sh", "-c", line)
    return done.returncode, done.stdout


def test_curl_and_wget_call_the_brokers_registry(create: Create, image: Image) -> None:
    environment = {"BELLWETHER_SCHEMA_REGISTRY": "0.0.0.0:8081", "URL": "http://kafka:8081"}
    kafka = create(environment, command=["sh", "-c", "nc -ll -p 7000 -e sleep 600 & exec /run.sh"])
    kafka.write("/schema", '{"schema": "\\"str\ning\\""}\n')
    kafka.start()
    kafka.wait_for(lambda: kafka.healthy() and kafka.succeeds("/bin/nc", "-z", "localhost", "7000"))
    assert [(line, *shell(kafka, line)) for line, _, _ in CALLS] == CALLS
    # CI services wait for exposed ports, and the registry is off by default.
    assert list(image.config["ExposedPorts"]) == ["9092/tcp"]


def test_a_registrys_variables_start_one_that_waits_for_its_cluster(create: Create) -> None:
    # The broker and the second registry have all variables, as if from one file.
    kafka = create(BROKER | REGISTRY)
    bitnami = {"SCHEMA_REGISTRY_KAFKA_BROKERS": "PLAINTEXT://kafka:9092"}
    registries = [create(bitnami, name="other"), create(BROKER | REGISTRY, name="registry")]
    waits = ["cub sr-ready other 8081 60", "curl -f --retry 999 --retry-delay 0.1 --retry-connrefused registry:8081"]
    jobs = [create({}, name="job", command=line.split()) for line in waits]
    for container in jobs + registries:
        container.start()
    for registry in registries:
        registry.wait_for_line("waiting for the cluster")
        assert not registry.healthy() and not registry.succeeds("cub", "sr-ready", "localhost", "8081", "0")
    kafka.start()
    assert [job.process.wait(PATIENCE) for job in jobs] == [0, 0]
    assert shell(kafka, "kafka-topics --bootstrap-server kafka:9092 --list") == (0, "_schemas\n")
    for registry in registries:
        registry.wait_for(registry.healthy)
        assert registry.stop() == 0


def test_bitnamis_mounted_file_stops_the_registry(create: Create) -> None:
    registry = create(REGISTRY, name="registry")
    folder = "/bitnami/schema-registry/etc/schema-registry"
    registry.write(f"{folder}/schema-registry.properties", "authentication.method=BASIC")
    registry.start()
    assert registry.process.wait(PATIENCE) == 2 and "the registry does not read" in registry.log()
