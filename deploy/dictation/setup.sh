#!/usr/bin/env bash
# Installs the model of xiangyi-dictation.service (docs/reference/kiosk.md#speech). It enables and restarts nothing.
set -euo pipefail

from=https://huggingface.co/ggerganov/whisper.cpp/resolve/main
model=ggml-large-v3-turbo-q8_0.bin
sha256=
prefix=/usr/local
port=8179
usage="Usage: xiangyi-dictation-setup [OPTION]...
Installs a model for PREFIX/bin/whisper-server, after checking that the server loads it.

  --from FOLDER|URL  where the model is; a folder needs no network
                     (default $from)
  --model NAME       the model's file name (default $model)
  --sha256 HEX       refuse a model with another checksum
  --prefix FOLDER    default $prefix, which the unit expects
  --check-port PORT  a free loopback port for the check (default $port)"

fail() {
  echo "xiangyi-dictation-setup: $*" >&2
  exit 1
}

fetch_model() {
  case $from in
  https://*)
    curl --fail --location --proto '=https' --progress-bar --connect-timeout 30 --speed-time 60 \
      --output "$stage/model" "${from%/}/$model" ||
      fail "cannot download $model. Copy it to this machine and use --from FOLDER"
    ;;
  *://*) fail "--from: want a folder or an https:// address" ;;
  *)
    [ -f "$from/$model" ] || fail "$from has no $model. Use --model for another file name"
    cp -- "$from/$model" "$stage/model" || fail "cannot copy the model to $dir"
    ;;
  esac
}

check_file() {
  local magic vocabulary sum
  read -r magic vocabulary < <(od -An -N8 -tu4 "$stage/model") || fail "$model is empty"
  ((magic == 0x67676d6c)) || fail "$model is not in whisper.cpp's ggml format"
  # whisper.cpp tells multilingual models by the size of their vocabulary.
  ((vocabulary >= 51865)) || fail "$model knows only English. Choose a multilingual model"
  read -r sum _ < <(sha256sum <"$stage/model")
  echo "SHA-256: $sum"
  [ -z "$sha256" ] || [ "${sha256,,}" = "$sum" ] || fail "the checksum of $model differs from --sha256"
}

healthy() {
  curl --fail --silent --noproxy '*' --max-time 2 --output /dev/null "http://127.0.0.1:$port/health"
}

check_server_loads_model() {
  ! healthy || fail "port $port is in use. Choose another with --check-port"
  "$server" --model "$stage/model" --host 127.0.0.1 --port "$port" --no-gpu >"$stage/log" 2>&1 &
  pid=$!
  local deadline=$((SECONDS + 120))
  until healthy; do
    if ! kill -0 "$pid" 2>/dev/null; then
      tail -n 5 "$stage/log" >&2
      fail "whisper-server does not start with $model; its last messages are above"
    fi
    ((SECONDS < deadline)) || fail "whisper-server did not load $model in two minutes"
    sleep 1
  done
  # The server also starts with the empty test models in whisper.cpp's source tree.
  ! grep -q 'no tensors loaded' "$stage/log" || fail "$model is empty: it has no weights"
}

clean_up() {
  [ -z "$pid" ] || kill "$pid" 2>/dev/null || true
  rm -rf "$stage"
}

while (($#)); do
  case $1 in
  --from) from=${2-} ;;
  --model) model=${2-} ;;
  --sha256) sha256=${2-} ;;
  --prefix) prefix=${2-} ;;
  --check-port) port=${2-} ;;
  -h | --help) echo "$usage" && exit ;;
  *) fail "unknown option $1. See --help" ;;
  esac
  [ -n "${2-}" ] || fail "$1 needs a value"
  shift 2
done
[[ $port =~ ^[1-9][0-9]{0,4}$ && $port -le 65535 ]] || fail "--check-port: want 1 to 65535"

server=$prefix/bin/whisper-server
dir=$prefix/share/xiangyi-dictation
command -v curl >/dev/null || fail "curl is not installed"
[ -x "$server" ] || fail "$server is missing. See /usr/share/doc/xiangyi/manual/runbook/dictation.md"

# The service's dynamic user must be able to read the model.
umask 022
mkdir -p "$dir" || fail "cannot create $dir. Run this with sudo"
# Staged on the same file system, so that a failure leaves the installed model as it is.
stage=$(mktemp -d "$dir/setup.XXXXXX") || fail "cannot write to $dir. Run this with sudo"
pid=
trap clean_up EXIT

fetch_model
check_file
check_server_loads_model
chmod 644 "$stage/model"
sync "$stage/model"
mv -f "$stage/model" "$dir/model.bin"
echo "Installed $dir/model.bin"
echo "Next: sudo systemctl enable xiangyi-dictation && sudo systemctl restart xiangyi-dictation"
