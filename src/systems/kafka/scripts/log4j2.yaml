# Kafka's server logs to standard output only: the root file system is read-only and Kubernetes keeps the log.
# The pattern is that of the config/log4j2.yaml that Kafka ships.
Configuration:
  Appenders:
    Console:
      name: STDOUT
      PatternLayout:
        pattern: "[%d] %p %m (%c)%n"
  Loggers:
    Root:
      level: INFO
      AppenderRef:
        - ref: STDOUT
