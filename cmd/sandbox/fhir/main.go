// Command fhir queries a running sandbox as its demo FHIR client.
package main

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"strings"
	"time"

	"xiangyi/cmd/internal/fhirclient"
	"xiangyi/cmd/sandbox/county"
	"xiangyi/protocol/host/web"
)

func main() {
	dir := flag.String("dir", ".demo", "the sandbox's folder")
	watch := flag.Bool("watch", false, "subscribe to the search, and print notifications until Ctrl-C")
	flag.Usage = func() {
		fmt.Fprintln(os.Stderr, "usage: fhir [flags] token | 'Encounter?_count=5' | '$export?_type=Practitioner'")
		flag.PrintDefaults()
	}
	if flag.Parse(); flag.NArg() != 1 {
		flag.Usage()
		os.Exit(2)
	}
	if err := run(*dir, flag.Arg(0), *watch); err != nil {
		fmt.Fprintln(os.Stderr, "fhir:", err)
		os.Exit(1)
	}
}

func run(dir, target string, watch bool) error {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	c, plan, err := county.FHIRClient(dir)
	if err == nil {
		err = c.SignIn(ctx)
	}
	switch {
	case err != nil:
	case watch:
		err = subscribe(ctx, c, plan, target)
	case target == "token":
		fmt.Println(c.Token)
	case strings.Contains(target, "$export"):
		var at string
		if at, err = c.Export(ctx, target, os.Stdout); err == nil {
			fmt.Fprintln(os.Stderr, "transactionTime", at)
		}
	default:
		_, err = c.Copy(ctx, http.MethodGet, target, "", os.Stdout)
		fmt.Fprintln(os.Stderr)
	}
	return err
}

func subscribe(ctx context.Context, c *fhirclient.Client, plan *county.Plan, criteria string) error {
	l, err := net.Listen("tcp", string(plan.FHIRHook))
	if err != nil {
		return err
	}
	defer l.Close()
	subscription, err := c.Subscribe(ctx, criteria, plan.FHIREndpoint())
	if err != nil {
		return err
	}
	fmt.Fprintln(os.Stderr, "watching", subscription)
	_ = web.Serve(l, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { // until Ctrl-C
		body, _ := io.ReadAll(r.Body)
		fmt.Printf("%s %s %s\n", r.Method, r.URL.Path, body)
	}), time.Second)(ctx)
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	signInErr := c.SignIn(ctx)
	_, err = c.Copy(ctx, http.MethodDelete, subscription, "", io.Discard)
	return cmp.Or(signInErr, err)
}
