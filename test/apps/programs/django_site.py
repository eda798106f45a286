"""The settings of a Django project, from a mounted binding Secret."""

import os
from pathlib import Path

import pymysql

pymysql.install_as_MySQLdb()
binding = {file.name: file.read_text() for file in Path(os.environ["BINDING"]).iterdir()}
ca = f"{os.environ['BINDING']}/ca.crt"
is_pooled = "POOLED" in os.environ and "pooler-host" in binding
options = {
    "postgresql": {"sslmode": "verify-full", "sslrootcert": ca},
    "mysql": {"ssl_ca": ca, "ssl_verify_cert": True, "ssl_verify_identity": True},
}

DATABASES = {
    "default": {
        "ENGINE": f"django.db.backends.{binding['type']}",
        "HOST": binding["pooler-host" if is_pooled else "host"],
        "PORT": binding["port"],
        "NAME": binding["database"],
        "USER": binding["username"],
        "PASSWORD": binding["password"],
        "OPTIONS": options[binding["type"]] if "ca.crt" in binding else {},
        "CONN_MAX_AGE": None,
    }
}
INSTALLED_APPS = [f"django.contrib.{name}" for name in ("auth", "contenttypes", "sessions")]
ALLOWED_HOSTS = ["127.0.0.1"]
ROOT_URLCONF = "django_views"
SECRET_KEY = "of the test"
TIME_ZONE = "Europe/Berlin"
