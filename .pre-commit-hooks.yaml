# The hook reads the whole repository, because a topic or a profile is judged together with other files.
- id: bellwether-lint
  name: bellwether lint
  description: Points at the Kafka settings that can lose a record. The command bellwether must be installed.
  entry: bellwether lint
  language: system
  pass_filenames: false
  always_run: true
