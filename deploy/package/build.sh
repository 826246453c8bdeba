#!/usr/bin/env bash
# Builds static programs and packs them. Run it as "make dist", which documents the variables.
set -euo pipefail
cd "$(dirname "$0")/../.."
mkdir -p "$DIST"
out=$(cd "$DIST" && pwd)
stage=$(mktemp -d)
trap 'rm -rf "$stage"' EXIT

PATH=$PATH:$PWD/bin/tools
# Unoptimised, it compiles faster.
command -v nfpm >/dev/null || GOBIN=$PWD/bin/tools "$GO" install -gcflags='all=-N -l -dwarf=false' \
  github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.48.0

# The licences of embedded assets and of every linked module.
{
  printf '%s\n' protocol/care/screen/assets/*-LICENSE.txt protocol/host/pdf/fonts/OFL.txt | xargs tail -v -n +1
  "$GO" list -deps -f '{{with .Module}}{{if not .Main}}{{.Path}} {{.Dir}}{{end}}{{end}}' ./cmd/{station,cloud,sandbox,xyctl} |
    sort -u | while read -r module dir; do
    printf '\n==> %s <==\n' "$module"
    find "$dir" -maxdepth 1 -type f -regextype egrep -iregex '.*/(licen[cs]e|copying|notice)[^/]*' -exec cat {} +
  done
} >"$stage/THIRD-PARTY"

for arch in $ARCHS; do
  name=xiangyi_${VERSION}_linux_$arch
  GOOS=linux GOARCH=$arch make --no-print-directory install PREFIX="$stage/$name" DESTDIR=
  cp -R "$stage/THIRD-PARTY" LICENSE README*.md CHANGELOG.md docs deploy "$stage/$name"
  chmod -R u=rwX,go=rX "$stage/$name"
  for format in $FORMATS; do
    if [ "$format" = tar ]; then
      tar -czf "$out/$name.tar.gz" --owner=0 --group=0 -C "$stage" "$name"
    else
      (cd "$stage/$name" && ARCH=$arch nfpm package -f deploy/package/nfpm.yaml -p "$format" -t "$out/$name.$format")
    fi
  done
done
cd "$out" && sha256sum "xiangyi_${VERSION}"_* >SHA256SUMS
