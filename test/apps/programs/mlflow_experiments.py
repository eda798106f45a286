"""Creates an MLflow experiment for each line. The first request runs MLflow's migrations."""

import sys

from mlflow import MlflowClient
from mlflow.exceptions import MlflowException

client = MlflowClient()
for line in sys.stdin:
    try:
        name = line.strip()
        if client.get_experiment_by_name(name) is None:
            run = client.create_run(client.create_experiment(name))
            client.log_metric(run.info.run_id, "loss", 0.5)
        print("records:", *(each.name for each in client.search_experiments()))
    except MlflowException as error:
        print("error:", repr(error))
