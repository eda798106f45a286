module programs

go 1.27.0

require (
	github.com/kubernetes-csi/external-attacher/v4 v4.13.1
	github.com/kubernetes-csi/external-provisioner/v6 v6.4.1
	github.com/kubernetes-csi/external-resizer/v2 v2.3.1
	github.com/kubernetes-csi/external-snapshotter/v8 v8.7.1
	k8s.io/kubelet v0.37.1
)
