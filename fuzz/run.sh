#!/usr/bin/env bash
# Fuzzes the readers, one target at a time on one core: fuzz/run.sh [TARGET...]
# Without a target it runs all of fuzz_targets/. FUZZ_SECONDS is the time for each (default 300); 0 only builds.
# Needs stable Rust and a C++ compiler. The seeds are in seeds/TARGET/, or else the test fixtures. An input that crashes, hangs or exhausts memory is saved in
# fuzz/artifacts/TARGET/; add it to the tests of its format.
set -euo pipefail
cd "$(dirname "$0")/.."
seconds=${FUZZ_SECONDS:-300}
targets=("$@")
if ((${#targets[@]} == 0)); then
  for file in fuzz/fuzz_targets/*.rs; do targets+=("$(basename "$file" .rs)"); done
fi

# libFuzzer needs the compiler to record which code an input reaches. Recording comparisons too would make a parser several times slower.
flags="--cfg fuzzing -C passes=sancov-module"
for option in level=3 inline-8bit-counters pc-table; do flags+=" -C llvm-args=-sanitizer-coverage-$option"; done
# With --target, build scripts and macros are compiled without these flags.
host=$(rustc --print host-tuple)
RUSTFLAGS=$flags nice cargo build --manifest-path fuzz/Cargo.toml --target-dir fuzz/target --target "$host" --examples
((seconds > 0)) || exit 0

failed=()
for target in "${targets[@]}"; do
  mkdir -p "fuzz/corpus/$target" "fuzz/artifacts/$target"
  seeds=(tests/corpus/seed tests/input/formats tests/input/logs tests/rules)
  if [[ -d fuzz/seeds/$target ]]; then
    seeds=("fuzz/seeds/$target")
  elif [[ $target == archive ]]; then
    seeds=()
    for format in tar tar.gz zip; do git archive -o "fuzz/corpus/archive/seed.$format" HEAD:tests/rules/crashloop fires-one.txt fires-init.txt; done
  fi
  echo "== $target"
  # In a program of this size, ranking inputs by rare features and loop counts takes more time than running them.
  nice "fuzz/target/$host/debug/examples/$target" "fuzz/corpus/$target" "${seeds[@]}" \
    -artifact_prefix="fuzz/artifacts/$target/" -max_total_time="$seconds" -max_len=2048 -entropic=0 -use_counters=0 \
    -timeout=60 -rss_limit_mb=1024 -malloc_limit_mb=512 -print_funcs=0 -print_final_stats=1 || failed+=("$target")
done
if ((${#failed[@]} > 0)); then
  echo "Failed: ${failed[*]}. The inputs are in fuzz/artifacts." >&2
  exit 1
fi
