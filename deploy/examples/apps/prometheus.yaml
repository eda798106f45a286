# Two Prometheus servers, each with its own volume. Both scrape both.
apiVersion: v1
kind: Namespace
metadata: { name: prometheus }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: metrics, namespace: prometheus }
data:
  prometheus.yml: |
    global: { scrape_interval: 2s }
    scrape_configs:
      - job_name: prometheus
        dns_sd_configs: [{ names: [metrics.prometheus.svc.cluster.local], type: A, port: 9090, refresh_interval: 5s }]
---
apiVersion: quorate.io/v1alpha1
kind: App
metadata: { name: metrics, namespace: prometheus }
spec:
  members: 2
  image: docker.io/prom/prometheus:v2.34.0
  command: [/bin/prometheus, --config.file=/etc/prometheus/prometheus.yml, --storage.tsdb.path=/prometheus]
  ports: { client: 9090 }
  storage: { size: 1Gi, path: /prometheus }
  ready: { httpGet: { path: /-/ready, port: client }, periodSeconds: 2 }
  pod:
    securityContext: { runAsUser: 65534, fsGroup: 65534 }
    volumes: [{ name: config, configMap: { name: metrics } }]
    volumeMounts: [{ name: config, mountPath: /etc/prometheus }]
