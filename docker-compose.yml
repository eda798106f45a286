# Runs Quorate and Kubernetes (k3s) on one machine with Docker:
#
#   docker compose up --build --wait
#   docker compose cp k3s:/kubeconfig/kubeconfig.yaml . && export KUBECONFIG=$PWD/kubeconfig.yaml
#   kubectl apply -f FILE        # one of deploy/examples, but not the CoreOS operator's
#   docker compose exec worker quorate status
#   docker compose up --wait --scale worker=3
#   docker compose exec worker quorate workers
#
# The pods of backups and restores run Quorate's image, so k3s needs a copy of it:
#
#   docker save quorate:0.6.0 | docker compose exec -T k3s ctr --namespace k8s.io images import -
#
# "docker compose down" stops everything. Add "--volumes" to delete all data.

# The services share the k3s network namespace, to reach pod IPs and the kubeconfig's API server at https://127.0.0.1:6443.
# So no two of them can listen on the same port, and they must be restarted whenever k3s restarts.
x-service: &service
  image: quorate:0.6.0
  # No registry has it. The service "watcher" builds it: two builds of one tag would race.
  pull_policy: never
  network_mode: service:k3s
  depends_on:
    k3s: { condition: service_healthy }
    nats: { condition: service_healthy }
    redis: { condition: service_healthy }
  volumes:
    - kubeconfig:/kubeconfig:ro
    - logins:/logins:ro
  read_only: true
  tmpfs: ["/run/quorate:mode=1777"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  healthcheck:
    # The image has no shell, so the check uses Node. Each container has a socket of its own.
    test:
      - CMD
      - node
      - --eval
      - >-
        require('node:http').get({ socketPath: process.env.QUORATE_HTTP_SOCKET, path: '/readyz' },
        ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1))
    interval: 5s
    timeout: 5s
    retries: 6
    start_period: 30s

x-environment: &environment
  KUBECONFIG: /kubeconfig/kubeconfig.yaml
  NATS_URL: nats://nats:4222
  NATS_USER: quorate
  NATS_PASSWORD_FILE: /logins/nats
  QUORATE_HTTP_SOCKET: /run/quorate/http.sock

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
    image: docker.io/library/nats:2.14.10-alpine
    # The pods of k3s reach both servers, so each generates a password at its first start. It is on no command line, which
    # every user of the machine could read.
    command:
      - sh
      - -ec
      - |
        [ -s /logins/nats ] || od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >/logins/nats
        echo "authorization { user: quorate, password: '$$(cat /logins/nats)' }" >/logins/nats.conf
        echo 'http: "127.0.0.1:8222"' >>/logins/nats.conf
        exec nats-server --config /logins/nats.conf --jetstream --store_dir=/data --port=4222
    volumes:
      - nats:/data
      - logins:/logins
    healthcheck:
      test: wget -q --spider http://127.0.0.1:8222/healthz?js-enabled-only=true
      interval: 5s
      timeout: 5s
      retries: 6
    restart: unless-stopped

  redis:
    image: docker.io/library/redis:7.2.17-alpine
    # The image's entrypoint changes to the user "redis".
    command:
      - sh
      - -ec
      - |
        [ -s /logins/redis ] || od -An -N32 -tx1 /dev/urandom | tr -d ' \n' >/logins/redis
        echo "requirepass $$(cat /logins/redis)" >/logins/redis.conf
        exec docker-entrypoint.sh redis-server /logins/redis.conf --dir /data --port 6379 --appendonly yes --save "" --maxmemory-policy noeviction --hz 1
    volumes:
      - redis:/data
      - logins:/logins
    healthcheck:
      test: REDISCLI_AUTH=$$(cat /logins/redis) redis-cli -p 6379 ping | grep PONG
      interval: 5s
      timeout: 5s
      retries: 6
    restart: unless-stopped

  watcher:
    <<: *service
    build:
      context: .
      dockerfile: deploy/Dockerfile
    command: [/app/services/watcher/main.ts]
    environment: { <<: *environment, QUORATE_HTTP_PORT: 8081 }

  worker:
    <<: *service
    command: [/app/services/worker/main.ts]
    # All replicas have the ports and the host name of k3s. So each picks a free port, and a name of its own.
    environment:
      <<: *environment
      QUORATE_HTTP_PORT: 0
      QUORATE_INSTANCE: worker-
      REDIS_URL: redis://redis:6379
      REDIS_PASSWORD_FILE: /logins/redis

  observer:
    <<: *service
    command: [/app/services/observer/main.ts]
    environment: { <<: *environment, QUORATE_HTTP_PORT: 8083 }

volumes:
  k3s:
  kubeconfig:
  logins:
  nats:
  redis:
