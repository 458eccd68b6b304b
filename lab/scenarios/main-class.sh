# cause: The command of booking names the class tickets.Main, which the image does not have.
# app: tickets
# expect: tickets\.Main
# set: second
fault() { recreate booking; container booking booking 'command: [java, -cp, "/app:/app/*", tickets.Main]'; }
repair() { undo booking; }
