# Installs Quorate with Operator Lifecycle Manager, from a catalog of your own. See "Install with OLM" in docs/operations/install.md.
apiVersion: v1
kind: Namespace
metadata: { name: quorate }
---
apiVersion: operators.coreos.com/v1alpha1
kind: CatalogSource
metadata: { name: quorate, namespace: quorate }
spec:
  sourceType: grpc
  image: registry.example/quorate-catalog:0.6.0
---
# Without targetNamespaces, Quorate manages clusters in all namespaces.
apiVersion: operators.coreos.com/v1
kind: OperatorGroup
metadata: { name: quorate, namespace: quorate }
---
apiVersion: operators.coreos.com/v1alpha1
kind: Subscription
metadata: { name: quorate, namespace: quorate }
spec: { name: quorate, channel: alpha, source: quorate, sourceNamespace: quorate }
