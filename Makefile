# Two commands on a fresh machine: make demo, make test. Nothing but Go is needed for them.
GO ?= go
BIN := bin
# Targets compile as .ci/run does, without cgo, paths and debug information, so that they share one build cache.
# Compiler and linker end soon, and need not tidy their memory: a fifth less processor where nothing is built yet.
export CGO_ENABLED ?= 0
export GOFLAGS := -trimpath -gcflags=all=-dwarf=false $(GOFLAGS) '-toolexec=env GOGC=off GOMEMLIMIT=1GiB'
# The first two commands spend most of their time compiling, which takes a quarter less without inlining. The packages
# in which they compute most keep it, and seal needs it to keep keys out of a panic's trace.
# The gate runs the same tests with inlining, as the programs are shipped.
INLINED := std github.com/go-json-experiment/... xiangyi/devices/voicecommand xiangyi/protocol/seal
demo test: GOFLAGS += '-gcflags=all=-dwarf=false -l' $(INLINED:%=-gcflags=%=-dwarf=false)
PREFIX ?= /usr/local
VERSION ?= 0.$(shell TZ=UTC git log -1 --date=format-local:%Y%m%d.%H%M%S --format=%cd 2>/dev/null || echo 0)
DIST ?= dist
ARCHS ?= amd64 arm64
FORMATS ?= tar deb rpm
# Packages under test at once: many wait for a county of theirs, and leave a processor to others.
AT_ONCE := -timeout 30m -p $(shell echo $$((2 * $$(getconf _NPROCESSORS_ONLN))))

# Tests spend about a sixth of their time collecting garbage at the default of 100. Benchmarks keep the default.
test test-all costs quick replay walk: export GOGC ?= 300

.PHONY: pictures test-all costs
.PHONY: demo help test quick replay check lint race walk scenarios long race-long bench soak clinic e2e build story install dist interop

demo: ## a county on your desk: prints addresses and test accounts; NODES=1 for a lighter one
	@echo 'Compiling. The first run downloads the Go modules and takes a few minutes; later runs take seconds.'
	@echo '[1/3] the village station' && $(GO) list -export ./cmd/station >/dev/null
	@echo '[2/3] the county node' && $(GO) list -export ./cmd/cloud >/dev/null
	@echo '[3/3] the sandbox, which runs them'
	$(GO) run ./cmd/sandbox --sample-data --township $(if $(NODES),--nodes $(NODES))

help: ## list these targets
	@awk -F ':.*## ' '/^[a-z0-9-]+:.*## / {printf "  %-10s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

story: ## the main job, played end to end by outsiders
	$(GO) run ./cmd/sandbox --story

build: ## the four programs, into bin/
	$(GO) build -o $(BIN)/ ./cmd/station ./cmd/cloud ./cmd/sandbox ./cmd/xyctl

install: ## the four programs, static, into PREFIX/bin (/usr/local)
	CGO_ENABLED=0 $(GO) build -ldflags '-s -w -X xiangyi/cmd/internal/version.Release=$(VERSION)' \
		-o "$(DESTDIR)$(patsubst ~/%,$(HOME)/%,$(PREFIX))/bin/" ./cmd/station ./cmd/cloud ./cmd/sandbox ./cmd/xyctl

dist: ## tarballs, deb and rpm for amd64 and arm64, into dist/; set VERSION, ARCHS, FORMATS or DIST to choose
	GO="$(GO)" GOFLAGS="$$GOFLAGS -trimpath" VERSION="$(VERSION)" ARCHS="$(ARCHS)" FORMATS="$(FORMATS)" DIST="$(DIST)" \
		deploy/package/build.sh

test: ## short tests, except of the packages that play a whole county or week; and the test of costs
	@all=$$($(GO) list ./...) && $(GO) test -short -vet=off $(AT_ONCE) \
		$$(echo "$$all" | grep -vxF $(patsubst ./%,-e xiangyi/%,$(call listed,county)))
	@$(COSTS) -inlined=false

COSTS = $(GO) test -vet=off -run '^TestCosts' ./cmd/sandbox/sample

costs: ## what a visit reads, decodes and allocates, against the reviewed counts; UPDATE=1 rewrites them
	$(COSTS) $(if $(UPDATE),-update)

test-all: ## short tests of every package
	$(GO) test -short -vet=off $(AT_ONCE) ./...

quick: ## short tests of the packages changed since BASE (main), and the checks of the whole roster and tree
	changed=$$(.ci/changed $(BASE)) && \
		$(GO) test -short -vet=off $(AT_ONCE) $$changed ./protocol/care/serviceregistry ./cmd/internal/layout

replay: ## the services' test requests again: as outsiders, on linked records, and as each task's addressee
	$(GO) test -vet=off -count=1 -timeout 30m $(call listed,replay) -samples "$(SAMPLES)"

check: test-all replay lint race walk story ## the Go steps of the gate; .ci/run also installs tools and lints scripts

lint: ## gofmt, vet, staticcheck and deadcode
	status=0; out=$$(gofmt -l $$(git ls-files '*.go')) || status=1; \
		if [ -n "$$out" ]; then echo "gofmt these files:"; echo "$$out"; status=1; fi; \
		$(GO) vet ./... || status=1; \
		$(GO) tool staticcheck ./... || status=1; \
		GO="$(GO)" .ci/deadcode || status=1; \
		exit $$status

# The packages that the two lists name for a mode.
listed = $(shell awk '$$1 == "$(1)" {print "./" $$2}' .ci/gate.txt .ci/full.txt)

# The race detector needs cgo. Programs that the tests build keep the caller's setting, and so share its build cache.
RACE = CGO_ENABLED=1 $(GO) test -race -vet=off -exec 'env CGO_ENABLED=$(CGO_ENABLED)'

race: ## short tests of the packages that start goroutines, under the race detector
	$(RACE) -short $(AT_ONCE) $(call listed,race-short)

.PHONY: race-roster
race-roster: ## the same for the packages that link every service
	$(RACE) -short $(AT_ONCE) $(call listed,race-roster)

walk: ## every page of a running county, in a browser
	$(GO) test -vet=off -count=1 -timeout 40m \
		$(filter-out $(if $(filter start-page,$(GATE_SKIP)),%/offlinevisit),$(call listed,walk))

pictures: ## take the manual's pictures again, into docs/images (needs Chromium); ONLY=name for some
	PICTURES=1 REQUIRE_BROWSER=1 $(GO) test -v -vet=off -count=1 -timeout 30m -run 'TestMakePictures/$(ONLY)' \
		./cmd/sandbox/internal/offlinevisit

scenarios: walk race-roster long race-long ## all long tests

long: ## long tests without the race detector: 10,000 payments, storms, calls, services in a browser
	$(GO) test -vet=off -count=1 -p 2 -timeout 40m $(call listed,long)

race-long: ## hosts and whole counties under the race detector, long tests included
	$(RACE) $(AT_ONCE) $(call listed,race-long); status=$$?; \
		$(RACE) -p 2 -timeout 30m $(call listed,race-alone) && exit $$status

interop: ## our formats against independent programs; .ci/install-peers installs them
	PATH="$$PATH:$(CURDIR)/bin/tools" INTEROP=1 $(GO) test -vet=off -count=1 -run '^TestInterop' $(AT_ONCE) \
		$$(git grep -l '^func TestInterop' -- '*_test.go' | sed 's|^|./|; s|/[^/]*$$||' | sort -u)

e2e: ## the pages in a real browser (Chromium must be installed), and the story
	REQUIRE_BROWSER=1 $(GO) test -count=1 -timeout 30m ./protocol/host/web/... ./cmd/sandbox/...
	$(GO) run ./cmd/sandbox --story

soak: ## seeds of all profiles of the simulator, for SOAK (10m)
	$(GO) run ./cmd/xyctl simulate --for "$(or $(SOAK),10m)"

clinic: ## random clinic days beside an independent count of money and goods, for SEEDS (1-20) of VISITS (30)
	@$(GO) run ./cmd/sandbox/clinic/run -seeds "$(or $(SEEDS),1-20)" -visits "$(or $(VISITS),30)"

# BENCH=aged scales tables, log and budgets down by SCALE, unless GB= asks for a store of real tables.
SCALED = $(if $(filter aged,$(BENCH)),$(if $(GB),,-ldflags=-X=xiangyi/replication/store.scaleDown=$(or $(SCALE),4096)))

bench: ## one JSON object a line; BENCH=edge for one family, BENCH=long for the long forms, BENCH=small as a test
	$(GO) run $(SCALED) ./cmd/bench -family "$(BENCH)"
