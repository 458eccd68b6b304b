# cause: JDBC_URL of booking names the database bookings, which does not exist.
# app: tickets
# expect: bookings
# set: second
fault() { recreate booking; k set env deployment/booking JDBC_URL=jdbc:postgresql://store:5432/bookings; }
repair() { undo booking; }
