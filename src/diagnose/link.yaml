en:
  guessed: '{because} (inferred, not shown by a reference)'
zh:
  guessed: '{because}（推断得出，没有引用可以证实）'
