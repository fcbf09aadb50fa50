"""Migrates the database and runs MLflow with its login. `mlflow server` cannot add the middleware that it needs."""

import os
import secrets
import time
from pathlib import Path

import bound
import middleware
import prometheus_client
import psycopg2
import uvicorn

DATABASE = "postgresql+psycopg2://"  # the rest is in libpq's variables, so that no message can quote the password
LOGIN = f"""[mlflow]
default_permission = READ
database_uri = {DATABASE}
admin_username = admin
auth_cache_ttl_seconds = 60
"""


def configure() -> None:
    """Set what `mlflow server --app-name basic-auth` sets for its workers; MLflow reads it when it is imported."""
    bound.set_variables()
    Path("/tmp/login.ini").write_text(LOGIN)
    os.environ.update(
        MLFLOW_AUTH_CONFIG_PATH="/tmp/login.ini",
        MLFLOW_AUTH_ADMIN_PASSWORD=bound.password(),
        MLFLOW_FLASK_SERVER_SECRET_KEY=secrets.token_hex(32),
        _MLFLOW_SGI_NAME="uvicorn",
        _MLFLOW_SERVER_FILE_STORE=DATABASE,
        _MLFLOW_SERVER_REGISTRY_STORE=DATABASE,
        _MLFLOW_SERVER_SERVE_ARTIFACTS="true",
        _MLFLOW_SERVER_ARTIFACT_ROOT="mlflow-artifacts:/",
        _MLFLOW_SERVER_ARTIFACT_DESTINATION=f"s3://{bound.entry('object-store/bucket')}/{bound.ARTIFACTS}",
    )


def wait_for_database() -> None:
    """Return once the database accepts the login; exit with its message after a minute."""
    ends = time.monotonic() + 60
    while True:
        try:
            psycopg2.connect("").close()
        except psycopg2.OperationalError as error:
            if time.monotonic() > ends:
                raise SystemExit(f"Cannot connect to the bound database: {error}") from None
            time.sleep(2)
        else:
            return


def serve() -> None:
    """Run the server until it is stopped."""
    from mlflow import db
    from mlflow.server import auth, handlers

    db.upgrade([DATABASE], standalone_mode=False)
    handlers.initialize_backend_stores(DATABASE, DATABASE, "mlflow-artifacts:/")
    app = auth.create_app()
    auth.store.update_user("admin", password=bound.password())  # MLflow sets it only when it creates the user
    if port := os.environ.get("METRICS_PORT"):
        prometheus_client.start_http_server(int(port))
    app = middleware.measured(middleware.allow_own_origin(middleware.proxy_all_files(app)))
    uvicorn.run(app, host="", port=5000, access_log=False, timeout_keep_alive=75, timeout_graceful_shutdown=20)


if __name__ == "__main__":
    configure()
    wait_for_database()
    serve()
