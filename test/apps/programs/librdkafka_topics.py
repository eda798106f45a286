"""Lists the topics with librdkafka, configured as docs/operations/connect.md says."""
import sys
from pathlib import Path

from confluent_kafka.admin import AdminClient

binding = Path(sys.argv[1])
client = AdminClient(
    {
        "bootstrap.servers": (binding / "bootstrap-servers").read_text(),
        "security.protocol": "SASL_SSL",
        "sasl.mechanism": "SCRAM-SHA-512",
        "sasl.username": (binding / "username").read_text(),
        "sasl.password": (binding / "password").read_text(),
        "ssl.ca.location": str(binding / "ca.crt"),
    }
)
print(*client.list_topics(timeout=60).topics)
