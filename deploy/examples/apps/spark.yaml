# A Spark standalone cluster. The master keeps its applications and workers on its volume.
apiVersion: v1
kind: Namespace
metadata: { name: spark }
---
apiVersion: quorate.io/v1alpha1
kind: App
metadata: { name: master, namespace: spark }
spec:
  members: 1
  image: docker.io/apache/spark:4.3.0
  command: [/opt/spark/bin/spark-class, org.apache.spark.deploy.master.Master, --host, master-0.master.spark.svc]
  ports: { client: 7077, web: 8080 }
  storage: { size: 1Gi }
  ready: { tcpSocket: { port: client }, periodSeconds: 2 }
  pod:
    securityContext: { fsGroup: 185 }
    env:
      - { name: SPARK_HOME, value: /opt/spark }
      - name: SPARK_MASTER_OPTS
        value: -Dspark.deploy.recoveryMode=FILESYSTEM -Dspark.deploy.recoveryDirectory=/data/recovery
---
apiVersion: quorate.io/v1alpha1
kind: App
metadata: { name: worker, namespace: spark }
spec:
  members: 2
  persistence: false
  image: docker.io/apache/spark:4.3.0
  command:
    - /opt/spark/bin/spark-class
    - org.apache.spark.deploy.worker.Worker
    - spark://master-0.master.spark.svc:7077
    - --cores
    - "1"
    - --work-dir
    - /tmp/work
  ports: { client: 8081 }
  ready: { tcpSocket: { port: client }, periodSeconds: 2 }
  pod:
    env:
      - { name: SPARK_HOME, value: /opt/spark }
      - { name: SPARK_LOCAL_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
