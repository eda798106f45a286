#!/bin/sh
# Runs in the image of the old major version. pg_upgrade needs its programs, which find their files relative to themselves.

set -eu
cd /data
[ ! -e old ] && [ ! -e released ] || exit 0
PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
rm -rf old.half
mkdir -p old.half/libraries
for folder in $(pg_config --bindir --pkglibdir --sharedir); do
  mkdir -p "old.half$folder"
  tar -c -C "$folder" --exclude='llvmjit*' --exclude=bitcode . | tar -x -o -C "old.half$folder"
done
ln -s ".$(pg_config --bindir)" old.half/programs
for file in old.half/programs/p* "old.half$(pg_config --pkglibdir)"/*.so; do
  ldd "$file" || for loader in /lib*/ld-*.so*; do "$loader" --list "$file" || :; done
done 2>/dev/null | sed -n 's|.* => \(/[^ ]*\).*|\1|p' | sort -u | while read -r library; do cp -L "$library" old.half/libraries; done
sync -f .
mv old.half old
