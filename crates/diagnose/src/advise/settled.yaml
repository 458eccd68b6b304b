en:
  title: '{title}; {reason}'
zh:
  title: '{title}；{reason}'
