# cause: booking has dnsPolicy Default, so it cannot resolve the names of Services.
# app: tickets
# expect: dnsPolicy
# severity: critical
fault() { recreate booking; pod booking 'dnsPolicy: Default'; }
repair() { undo booking; }
