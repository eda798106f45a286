"""Volumes as a cloud gives them: a file system of the size asked for, owned by root, with lost+found.

Class `local` ties a volume to the node of its first pod. Class `network` lets any node mount it. Both grow with their claim.
Class `ext4` is local, does not grow, and turns read-only after an error. Any other class of this provisioner is like `local`.
usage: provisioner.py API_URL RUN_FOLDER
"""

import json
import re
import ssl
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path

api, run = sys.argv[1], Path(sys.argv[2])
token = (run / "tokens.csv").read_text().split(",")[0]
tls = ssl.create_default_context(cafile=run / "ca.crt")
NAME = "nodes.test/disk"
SMALLEST = 320 * 2**20  # XFS makes nothing smaller. It is XFS because some hosts do not let a mounted ext4 grow.
UNITS = {
    "": 1,
    "m": 0.001,  # The API server stores 1.1Gi in thousandths of a byte.
    **{unit: 1000**power for power, unit in enumerate("kMGTPE", 1)},
    **{f"{unit}i": 1024**power for power, unit in enumerate("KMGTPE", 1)},
}
busy: dict[str, threading.Thread] = {}


def call(method: str, path: str, body: dict | None = None) -> dict:
    kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
    headers = {"Authorization": f"Bearer {token}", "Content-Type": kind}
    request = urllib.request.Request(f"{api}/api/v1/{path}", json.dumps(body).encode() if body else None, headers, method=method)
    return json.load(urllib.request.urlopen(request, context=tls, timeout=20))


def sh(*words: object) -> str:
    return subprocess.run([str(word) for word in words], check=True, capture_output=True, text=True).stdout.strip()


def in_bytes(quantity: str) -> int:
    number, unit = re.fullmatch(r"([\d.]+(?:[eE][-+]?\d+)?)(\w*)", quantity).groups()
    return int(float(number) * UNITS[unit])


def is_mounted(folder: Path) -> bool:
    """Not by stat(), which fails on a failed disk."""
    return f" {folder} " in Path("/proc/mounts").read_text()


def create(name: str, claim: dict, node: str) -> None:
    spec, folder = claim["spec"], run / "volumes" / name
    size = spec["resources"]["requests"]["storage"]
    if not is_mounted(folder):
        folder.mkdir(exist_ok=True)
        sh("truncate", "-s", max(SMALLEST, in_bytes(size)), f"{folder}.img")
        mkfs = ("mkfs.ext4", "-e", "remount-ro", "-F") if spec["storageClassName"] == "ext4" else ("mkfs.xfs", "-f")
        sh(*mkfs, "-q", f"{folder}.img")
        sh("mount", "-o", "loop", f"{folder}.img", folder)
        (folder / "lost+found").mkdir(mode=0o700, exist_ok=True)
    where = {"operator": "In", "values": [node]} if spec["storageClassName"] != "network" else {"operator": "Exists"}
    call("POST", "persistentvolumes", {
        "metadata": {"name": name, "annotations": {"pv.kubernetes.io/provisioned-by": NAME}},
        "spec": {
            "capacity": {"storage": size}, "accessModes": spec["accessModes"], "storageClassName": spec["storageClassName"],
            "persistentVolumeReclaimPolicy": "Delete", "local": {"path": str(folder)},
            "claimRef": {key: claim["metadata"][key] for key in ("namespace", "name", "uid")},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [{"key": "kubernetes.io/hostname", **where}]}]}},
        },
    })


def grow(name: str, claim: dict) -> None:
    folder, meta, size = run / "volumes" / name, claim["metadata"], claim["spec"]["resources"]["requests"]["storage"]
    device = sh("findmnt", "-no", "SOURCE", folder)
    sh("truncate", "-s", max(SMALLEST, in_bytes(size)), f"{folder}.img")
    sh("losetup", "-c", device)
    sh("xfs_growfs", folder)
    call("PATCH", f"persistentvolumes/{name}", {"spec": {"capacity": {"storage": size}}})
    call("PATCH", f"namespaces/{meta['namespace']}/persistentvolumeclaims/{meta['name']}/status", {"status": {"capacity": {"storage": size}}})


def delete(name: str) -> None:
    folder = run / "volumes" / name
    if is_mounted(folder):
        # A frozen file system would outlive its mount, with no path left to thaw it by.
        subprocess.run(["fsfreeze", "-u", folder], check=False, capture_output=True)
        sh("umount", "-c", "-l", folder)
    Path(f"{folder}.img").unlink(missing_ok=True)
    call("DELETE", f"persistentvolumes/{name}")


def attempt(action: Callable[..., None], *arguments: object) -> None:
    try:
        action(*arguments)
    except Exception as error:  # nothing restarts this program, and the next round tries again
        print(action.__name__, arguments[:1], error, getattr(error, "stderr", ""), flush=True)


def start(action: Callable[..., None], name: str, *arguments: object) -> None:
    """In a thread, because growing a hung disk waits until it thaws. That must hold up neither other volumes nor its own deletion."""
    key = f"{action.__name__} {name}"
    if key not in busy:
        busy[key] = threading.Thread(target=attempt, args=(action, name, *arguments), daemon=True)
        busy[key].start()


def one_round() -> None:
    # Before the lists are read, so that they show the work of these threads.
    for key in [key for key, thread in busy.items() if not thread.is_alive()]:
        del busy[key]
    volumes = {volume["metadata"]["name"]: volume for volume in call("GET", "persistentvolumes")["items"]}
    for claim in call("GET", "persistentvolumeclaims")["items"]:
        name, spec = f"pvc-{claim['metadata']['uid']}", claim["spec"]
        annotations = claim["metadata"].get("annotations", {})
        node = annotations.get("volume.kubernetes.io/selected-node")
        has = claim["status"].get("capacity", {}).get("storage")
        if name not in volumes and node and annotations.get("volume.kubernetes.io/storage-provisioner") == NAME:
            start(create, name, claim, node)
        elif name in volumes and has and in_bytes(has) < in_bytes(spec["resources"]["requests"]["storage"]):
            start(grow, name, claim)
    for name, volume in volumes.items():
        is_free = volume["status"].get("phase") == "Released" and volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete"
        if is_free and name.startswith("pvc-") and "deletionTimestamp" not in volume["metadata"]:
            start(delete, name)


while True:
    attempt(one_round)
    time.sleep(1)
