# `make` lists the targets. The tools come from scripts/tools.sh.
.DEFAULT_GOAL := help
SHELL := /bin/bash
.SHELLFLAGS := -euo pipefail -c

export PATH := $(CURDIR)/.tools:$(CURDIR)/node_modules/.bin:$(PATH)
export TRUNK_SKIP_VERSION_CHECK := true
PORT ?= 8080
REPORTER ?= spec
STEP := scripts/step.sh
HOST := --locked --workspace --no-default-features --features porthole/cli
# Not nextest: with one process per test, the catalogue and the analysed rule inputs cannot be shared.
RUST_TESTS := cargo test --quiet --lib --bins --tests
# Tests that are slow without optimisation; most try variations of every input. `make check` and `make core` skip them, `make test` runs them.
SLOW_TESTS := diagnosis::laws:: input::truncated_input:: released::calls:: terminal::collect:: \
	a_link_gives_the_same_report a_text_does_not_differ_from_itself aliases_do_not_change_the_findings \
	binary_input_is_not_stored_and_oversized_input_is_refused every_incident_has_a_view every_question_has_one_answer_in_every_cluster \
	kubectl_accepts_every_suggested_command long_repetitive_inputs_are_parsed texts_survive_a_round_trip \
	words_from_the_input_are_quoted_in_commands
SKIP = $(addprefix --skip=,$(SLOW_TESTS))
PAGE := --locked --no-default-features --features web --target wasm32-unknown-unknown
PROGRAMS := $(abspath $(or $(CARGO_TARGET_DIR),target))/debug
LINUX_TARGET := $(shell uname -m)-unknown-linux-musl

.PHONY: help serve dev dist archive reproducible check test bench screenshot start-screen docs licences api-fields drains lab lab-score core fmt lint browser build-tools lint-tools test-tools

help: ## lists the targets
	@grep -hE '^[a-z-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/^([a-z-]+):.*## (.*)/  make \1|\2/' | column -t -s '|'

serve: build-tools ## installs what is missing, builds the release page and serves it on this machine (PORT=8080)
	@scripts/neutral-paths.sh trunk serve --release --no-autoreload --port $(PORT)

dev: build-tools ## serves a debug build that reloads after each edit; leaves dist/ alone
	@trunk serve --dist target/dev --port $(PORT)

dist: build-tools ## builds dist/porthole.html, the whole product in one file, and dist/site/, which can be installed
	@$(STEP) "build the page" scripts/neutral-paths.sh trunk build --release

archive: dist ## on Linux: builds the release archive with the static program in dist/release/, and tries it
	@scripts/tools.sh archive $(LINUX_TARGET)
	@$(STEP) "build the archive" scripts/archive.sh $(LINUX_TARGET)
	@$(STEP) "try the archive" scripts/try-archive.sh dist/release/porthole-$(LINUX_TARGET).tar.gz

reproducible: dist ## builds the last commit in two places and compares every byte
	@scripts/reproducible.sh

check: lint-tools ## before each commit: format, lints, native tests except the slowest (SLOW_TESTS= runs them too)
	@$(STEP) "format" scripts/rustfmt.sh --check
	@$(STEP) "scripts and styles: format, lints, types" npm run --silent check
	@if command -v actionlint >/dev/null; then $(STEP) "workflows" actionlint .github/workflows/*.yml; else echo "== workflows: skipped, actionlint is missing"; fi
	@$(STEP) "tests: release scripts, GitHub Action" node --test --test-reporter=$(REPORTER) tests/release/*.test.mjs
	@$(STEP) "lints: library, terminal program, tests" cargo clippy $(HOST) --all-targets -- -D warnings
	@$(STEP) "tests: library, terminal program, packer" $(RUST_TESTS) $(HOST) --no-fail-fast -- $(SKIP)

# The whole suite finishes sooner when it is optimised a little, and is compiled only once.
test: export CARGO_PROFILE_TEST_OPT_LEVEL := 1
test: export CARGO_INCREMENTAL := 0
test: build-tools lint-tools test-tools ## installs what is missing and runs every check
	@# Much of the page's build uses one core, so the native checks run beside it.
	@$(MAKE) --no-print-directory --jobs=2 native-checks dist
	@echo "== tests: the page in a browser, its size"
	@$(MAKE) --no-print-directory browser-only REPORTER=$(REPORTER)
	@$(STEP) "benchmarks: smoke run" scripts/bench.sh --smoke

core: ## the fast inner loop: tests of the core alone
	@$(RUST_TESTS) --locked --no-default-features --features internal -- $(SKIP)

browser: test-tools dist ## builds the page and runs the browser tests alone
	@$(MAKE) --no-print-directory browser-only

bench: dist ## prints the table of docs/performance.md (OPTIONS="--only bundle" for one row, OPTIONS=--help for more)
	@scripts/tools.sh bench
	@scripts/bench.sh $(OPTIONS)

screenshot: test-tools dist ## retakes the pictures of the README and the walkthrough
	@node scripts/screenshot.mjs

start-screen: test-tools dist ## records the copy of the start screen that the page shows while it starts
	@node scripts/start-screen.mjs

docs: ## regenerates docs/rules.md
	@cargo run --locked --quiet -- rules --format markdown --lang en > target/rules.md
	@mv target/rules.md docs/rules.md

licences: ## regenerates the third-party notices in packaging/licences/
	@node scripts/licences.mjs

api-fields: ## regenerates the table of API fields (SCHEMA=a kubernetes checkout or its swagger.json, RELEASE=1.37.0)
	@node scripts/api-fields.mjs "$(SCHEMA)" "$(RELEASE)"

drains: ## records real runs of kubectl drain in tests/simulation/drains/, in about 15 minutes (CASES="3 17" for some only)
	@scripts/tools.sh drains
	@PATH="$(CURDIR)/.tools/kubernetes:$$PATH" node scripts/drains/make.mjs $(CASES)

lab: ## as root: breaks real clusters, diagnoses and repairs them (OPTIONS="target-port quota" for some, OPTIONS=--record to store the results)
	@scripts/tools.sh lab
	@cargo build --locked --quiet --bins
	@PATH="$(PROGRAMS):$(CURDIR)/.tools/powershell:$$PATH" node lab/run.mjs $(OPTIONS)

lab-score: ## grades the diagnosis on the lab's recordings; needs no cluster
	@cargo build --locked --quiet --bins
	@node lab/score.mjs "$(PROGRAMS)/porthole" $(OPTIONS)

fmt: lint-tools ## formats the code
	@scripts/rustfmt.sh
	@npm run --silent format

lint: ## clippy for the host and for the page
	@cargo clippy $(HOST) --all-targets -- -D warnings
	@cargo clippy $(PAGE) --lib --bin page -- -D warnings

.PHONY: native-checks
native-checks: override SLOW_TESTS :=
native-checks: check
	@$(STEP) "tests: recordings of the lab" node lab/score.mjs "$(PROGRAMS)/porthole"
	@$(STEP) "tests: the MCP client, the JSON Schema" node --test --test-reporter=$(REPORTER) tests/clients/*.test.mjs
	@$(STEP) "lints: page" cargo clippy $(PAGE) --lib --bin page -- -D warnings
	@# With the same options as the other tests, only the examples are compiled.
	@$(STEP) "tests: examples in the documentation" cargo test $(HOST) --doc --quiet
	@# The features are those of the clippy run, so its dependencies are reused.
	@$(STEP) "documentation" env RUSTDOCFLAGS=-Dwarnings cargo doc --locked --no-default-features --features cli --lib --no-deps
	@$(STEP) "public paths: none lost, none added by accident" node scripts/public-api.mjs
	@$(STEP) "installs from a repository and from its package" scripts/installable.sh

.PHONY: browser-only
browser-only:
	@node --test --test-concurrency=2 --test-reporter=$(REPORTER) tests/browser/*.test.mjs

build-tools:
	@scripts/tools.sh build

lint-tools:
	@scripts/tools.sh lint

test-tools:
	@scripts/tools.sh test
