# An Apache Pekko cluster. Its seed nodes are members, whose names never change.
apiVersion: v1
kind: Namespace
metadata: { name: pekko }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: shop, namespace: pekko }
data:
  application.conf: |
    pekko {
      actor.provider = cluster
      remote.artery.canonical { hostname = ${HOSTNAME}".shop.pekko.svc", port = 17355 }
      remote.artery.bind.hostname = 0.0.0.0
      cluster {
        seed-nodes = ["pekko://shop@"${FIRST_SEED}".shop.pekko.svc:17355", "pekko://shop@shop-2.shop.pekko.svc:17355"]
        downing-provider-class = org.apache.pekko.cluster.sbr.SplitBrainResolverProvider
      }
    }
  start.sh: |
    # The first seed node founds a new cluster if no other answers within 5 s. So shop-0 is the first only while no member is ready.
    export FIRST_SEED=shop-0
    if [ "$HOSTNAME" = shop-0 ] && (: >/dev/tcp/shop-client/8080) 2>/dev/null; then FIRST_SEED=shop-1; fi
    exec java -Dconfig.file=/config/application.conf -cp "/app:/app/*" PekkoShop
---
apiVersion: quorate.io/v1alpha1
kind: App
metadata: { name: shop, namespace: pekko }
spec:
  members: 3
  persistence: false
  image: example.com/shop:1  # Yours, with bash, Java and the application's jars in /app.
  command: [bash, /config/start.sh]
  ports: { client: 8080, remoting: 17355 }
  # It answers once the member is Up, so the next one finds a cluster to join.
  ready: { httpGet: { path: /, port: client }, periodSeconds: 2 }
  pod:
    volumes: [{ name: config, configMap: { name: shop } }]
    volumeMounts: [{ name: config, mountPath: /config }]
