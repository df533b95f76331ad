# shellcheck shell=bash
# The loads of jms/MessageLoads.java and jms/CallLoads.java, for the comparisons that have sourced beside.sh.
export QUEUE_DEPTH_MAX=10000000

title() {
  case $1 in
    send-1) echo 'send, 1 thread' ;;
    send-16) echo 'send, 16 threads' ;;
    transact-1) echo 'send 100 at a time' ;;
    listen-1) echo 'a listener, 1 session' ;;
    listen-16) echo 'a listener, 16 sessions' ;;
    topic-3) echo 'a topic with three durable subscribers' ;;
    request-1) echo 'request and reply' ;;
    large-1) echo 'send 256 KB, 1 thread' ;;
    job-1) echo 'a job from submit to result, 1 thread' ;;
    job-16) echo 'a job from submit to result, 16 threads' ;;
    miss-1) echo 'a cache miss' ;;
    lock-1) echo 'lock and unlock, 1 thread' ;;
    lock-50) echo 'lock and unlock, 50 threads' ;;
  esac
}

check_loads() { # 'KNOWN_LOAD...'
  local load
  for load in $LOADS; do [[ " $1 " == *" $load "* ]] || fail "no such load: $load"; done
}

run_load() { # LOAD SECONDS PROGRAM: the operations a second, and their number
  local response
  response=$(ask "$3" $(($2 + 300)) "${1/-/ } $2") || exit
  say "  after $SECONDS s: $1, $3: ${response% *}/s"
  echo "$response"
}
