# Synchronous training on two TensorFlow workers. If one is lost, both resume from the checkpoint on the volume of worker 0.
apiVersion: v1
kind: Namespace
metadata: { name: tensorflow }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: script, namespace: tensorflow }
data:
  train.py: |
    import http.server, json, os, socket, threading, time
    import numpy as np

    # A member's name ends with its number, and stays the same in a new pod.
    index = int(socket.gethostname().rsplit("-", 1)[1])
    workers = [f"train-{number}.train.tensorflow.svc:2222" for number in range(2)]
    os.environ["TF_CONFIG"] = json.dumps({"cluster": {"worker": workers}, "task": {"type": "worker", "index": index}})
    import tensorflow as tf

    strategy = tf.distribute.MultiWorkerMirroredStrategy()
    saved = np.load("/data/model.npz") if os.path.exists("/data/model.npz") else {"weight": 0.0, "step": 0}
    with strategy.scope():
        # All workers get the initial values of worker 0.
        weight, first_step = (tf.Variable(float(saved[name])) for name in ("weight", "step"))

    @tf.function
    def train():
        def gradient():
            x = tf.random.normal([64])
            with tf.GradientTape() as tape:
                loss = tf.reduce_mean(tf.square(weight * x - 3 * x))
            return tape.gradient(loss, weight)

        weight.assign_sub(0.05 * strategy.reduce("MEAN", strategy.run(gradient), axis=None))

    resumed_at = int(first_step.numpy())
    progress = {"workers": strategy.num_replicas_in_sync, "resumedAt": resumed_at, "step": resumed_at}

    class Progress(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.send_response(200)
            self.end_headers()
            self.wfile.write(json.dumps(progress).encode())

    threading.Thread(target=http.server.HTTPServer(("", 8080), Progress).serve_forever, daemon=True).start()
    while True:
        # This raises an error if the other worker is lost. The container then starts again.
        train()
        progress.update(step=progress["step"] + 1, weight=float(weight.numpy()))
        if index == 0:
            np.savez("/data/new.npz", weight=progress["weight"], step=progress["step"])
            os.replace("/data/new.npz", "/data/model.npz")
        time.sleep(0.2)
---
apiVersion: quorate.io/v1alpha1
kind: App
metadata: { name: train, namespace: tensorflow }
spec:
  members: 2
  image: docker.io/tensorflow/tensorflow:2.22.1
  command: [python, /script/train.py]
  ports: { client: 8080, grpc: 2222 }
  storage: { size: 1Gi }
  # A member starts only when the one before it is ready, and training needs both. So readiness must not wait for training.
  ready: { exec: { command: ["true"] } }
  pod:
    securityContext: { fsGroup: 1000 }
    volumes: [{ name: script, configMap: { name: script } }]
    volumeMounts: [{ name: script, mountPath: /script }]
