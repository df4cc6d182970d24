# shellcheck shell=bash
# Stands in for systemctl as bin/systemctl of a node's directory, and runs that node's etcd. make and NodeIT install it.
root=$(dirname "$(dirname "$0")")
case $1 in
  start)
    [ -x "$root/usr/local/bin/etcd" ] || exit 1
    mapfile -t settings < <(sed "s|=/|=$root/|" "$root/etc/etcd.env")
    env "${settings[@]}" "$root/usr/local/bin/etcd" --unsafe-no-fsync >>"$root/etcd.log" 2>&1 </dev/null &
    echo $! >"$root/pid"
    ;;
  stop)
    [ -e "$root/pid" ] || exit 0
    pid=$(cat "$root/pid")
    kill "$pid"
    while grep -qs '^State:.[^Z]' "/proc/$pid/status"; do sleep 0.05; done
    rm "$root/pid"
    ;;
esac
