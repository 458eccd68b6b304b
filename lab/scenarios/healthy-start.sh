# cause: None. The application has just started.
# app: tickets
# alone: yes
fault() { :; }
