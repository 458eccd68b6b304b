# cause: None. The application was installed minutes ago.
# app: gallery
# set: gallery
fault() { :; }
