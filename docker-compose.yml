# Runs Quorate and Kubernetes (k3s) on one machine with Docker:
#
#   docker compose up --build --wait
#   docker compose cp k3s:/kubeconfig/kubeconfig.yaml . && export KUBECONFIG=$PWD/kubeconfig.yaml
#   kubectl apply -f FILE        # one of deploy/examples, but not the CoreOS operator's
#   docker compose exec worker quorate status
#
# "docker compose down" stops everything. Add "--volumes" to delete all data.

# The services share the k3s network namespace, to reach pod IPs and the kubeconfig's API server at https://127.0.0.1:6443.
# So their health and metrics ports must differ, and they must be restarted whenever k3s restarts.
x-service: &service
  image: quorate:0.5.0
  build:
    context: .
    dockerfile: deploy/Dockerfile
  network_mode: service:k3s
  depends_on:
    k3s: { condition: service_healthy }
    nats: { condition: service_healthy }
    redis: { condition: service_healthy }
  volumes:
    - kubeconfig:/kubeconfig:ro
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped

x-healthcheck: &healthcheck
  # The image has no shell, so the check uses Node.
  test:
    - CMD
    - node
    - --eval
    - >-
      fetch(`http://127.0.0.1:$${process.env.QUORATE_HTTP_PORT}/readyz`)
      .then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))
  interval: 5s
  timeout: 5s
  retries: 6
  start_period: 30s

x-environment: &environment
  KUBECONFIG: /kubeconfig/kubeconfig.yaml
  NATS_URL: nats://nats:4222

services:
  k3s:
    image: docker.io/rancher/k3s:v1.34.1-k3s1
    command: server --disable traefik --disable servicelb --disable metrics-server
    # The kubelet mounts file systems and creates network interfaces.
    privileged: true
    environment:
      K3S_KUBECONFIG_OUTPUT: /kubeconfig/kubeconfig.yaml
      # Quorate reads the kubeconfig as a non-root user.
      K3S_KUBECONFIG_MODE: "644"
    tmpfs: [/run, /var/run]
    ulimits:
      nproc: 65535
      nofile: { soft: 65535, hard: 65535 }
    volumes:
      - k3s:/var/lib/rancher/k3s
      - kubeconfig:/kubeconfig
    ports:
      - "127.0.0.1:6443:6443"
    healthcheck:
      # Pods need the default ServiceAccount, which is created last.
      test: kubectl --kubeconfig /kubeconfig/kubeconfig.yaml get serviceaccount default
      interval: 5s
      timeout: 10s
      retries: 12
      start_period: 60s
    restart: unless-stopped

  nats:
    image: docker.io/library/nats:2.14.5-alpine
    command: [nats-server, --jetstream, --store_dir=/data, --port=4222, --http_port=8222]
    volumes:
      - nats:/data
    healthcheck:
      test: wget -q --spider http://127.0.0.1:8222/healthz?js-enabled-only=true
      interval: 5s
      timeout: 5s
      retries: 6
    restart: unless-stopped

  redis:
    image: docker.io/library/redis:7.2.16-alpine
    command: [redis-server, --appendonly, "yes", --save, "", --maxmemory-policy, noeviction, --hz, "1"]
    volumes:
      - redis:/data
    healthcheck:
      test: redis-cli ping | grep PONG
      interval: 5s
      timeout: 5s
      retries: 6
    restart: unless-stopped

  watcher:
    <<: *service
    command: [/app/services/watcher/main.ts]
    environment: { <<: *environment, QUORATE_HTTP_PORT: 8081 }
    healthcheck: *healthcheck

  worker:
    <<: *service
    command: [/app/services/worker/main.ts]
    environment: { <<: *environment, QUORATE_HTTP_PORT: 8082, REDIS_URL: "redis://redis:6379" }
    healthcheck: *healthcheck

  observer:
    <<: *service
    command: [/app/services/observer/main.ts]
    environment: { <<: *environment, QUORATE_HTTP_PORT: 8083 }
    healthcheck: *healthcheck

volumes:
  k3s:
  kubeconfig:
  nats:
  redis:
