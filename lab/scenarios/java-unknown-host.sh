# cause: JDBC_URL of booking names the host postgres, but the Service is called store.
# app: tickets
# expect: postgres\b.*(resolve|exist)|resolve.*\bpostgres\b
# severity: critical
fault() { recreate booking; k set env deployment/booking JDBC_URL=jdbc:postgresql://postgres:5432/postgres; }
repair() { undo booking; }
