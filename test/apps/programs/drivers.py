import os
from pathlib import Path

import pymysql
from sqlalchemy import create_engine, text

pymysql.install_as_MySQLdb()
binding = Path(os.environ["BINDING"])
ca = str(binding / "ca.crt")
if (binding / "type").read_text() == "mysql":
    key, options = "base-uri", {"ssl_ca": ca, "ssl_verify_cert": True, "ssl_verify_identity": True}
else:
    key, options = "libpq-uri", {"sslrootcert": ca}
engine = create_engine((binding / key).read_text(), connect_args=options)
print(*engine.connect().scalars(text("SELECT name FROM records")))
