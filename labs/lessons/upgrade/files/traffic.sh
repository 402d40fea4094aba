while true; do
  curl -fs -m 1 -o /dev/null http://worker-1:30080/ && result=ok || result=FAILED
  echo "$(date +%FT%T) $result" >> /root/traffic.log
  sleep 1
done
