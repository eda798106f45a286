#!/bin/sh
# Writes the files of a backup of format 2 into the directory $2, without Quorate. $1 is the backup's directory in a local copy
# of the destination. It needs zstd, and for an encrypted backup age, with KEY set to the key file.

set -eu
backup=${1%/}
chunks=$(dirname "$backup").chunks
! grep -q '"isIncremental": false' "$backup/manifest.json" || chunks=$backup
mkdir "$2"
work=$(mktemp -d)
trap 'rm -r "$work"' EXIT

plain() { if [ -n "${KEY-}" ]; then age --decrypt --identity "$KEY" "$1"; else cat "$1"; fi >"$work/object"; }

cat "$backup"/index-* | while IFS='	' read -r _ ids file; do
  base=
  for id in $ids; do
    plain "$chunks/$(printf %.1s "$id")/$id${base:+-$base}.zst"
    zstd --quiet --decompress --force ${base:+-D "$work/chunk"} -o "$work/next" "$work/object"
    mv "$work/next" "$work/chunk"
    base=$id
  done
  mkdir -p "$(dirname "$2/$file")"
  cat "$work/chunk" >>"$2/$file"
done

# A tar archive is unpacked. Its entries .changes/OFFSET/FILE belong into FILE.
for archive in "$2"/*.tar; do
  [ -e "$archive" ] || continue
  mkdir "${archive%.tar}"
  tar --extract --file="$archive" --directory="${archive%.tar}"
  tar --list --file="$archive" | sed -n 's|^\.changes/||p' | while IFS=/ read -r offset file; do
    change=${archive%.tar}/.changes/$offset/$file
    target=${archive%.tar}/$file
    mkdir -p "$(dirname "$target")"
    dd if="$change" of="$target" bs=1M seek="$offset" oflag=seek_bytes conv=notrunc status=none
    truncate --size=">$offset" "$target"
  done
  rm -rf "$archive" "${archive%.tar}/.changes"
done
