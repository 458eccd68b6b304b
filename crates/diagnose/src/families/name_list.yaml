en:
  more: '{shown} and {more} more'
zh:
  more: '{shown}（另有 {more} 个）'
