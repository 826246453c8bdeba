package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"time"

	"xiangyi/cloud/connect"
	"xiangyi/cloud/nodeapi"
)

// checkProviders has each node query its providers, and prints every answer.
func checkProviders(out io.Writer, addrs []string, asJSON, zh bool) (ill error) {
	for _, addr := range addrs {
		checks, err := askProviders(addr)
		if err != nil {
			return fmt.Errorf("check the providers of %s: %w", addr, err)
		}
		if len(checks) == 0 {
			checks = []connect.Check{{Provider: "providers", OK: true, What: "none is configured", WhatZH: "没有配置"}}
		}
		for _, c := range checks {
			f := finding{addr + " " + c.Provider, "provider-failed", !c.OK, c.What, c.Do, c.WhatZH, c.DoZH}
			if c.OK {
				f.Code = "provider-ok"
			} else {
				ill = errIll
			}
			switch {
			case asJSON || !c.OK:
				err = tell(out, []finding{f}, 1, asJSON, zh)
			case zh:
				_, err = fmt.Fprintf(out, "ok %s: %s\n", f.Where, f.WhatZH)
			default:
				_, err = fmt.Fprintf(out, "ok %s: %s\n", f.Where, f.What)
			}
			if err != nil {
				return err
			}
		}
	}
	return ill
}

func askProviders(addr string) (checks []connect.Check, err error) {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if !strings.Contains(addr, "://") {
		addr = "http://" + addr
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(addr, "/")+nodeapi.CheckPath, nil)
	if err != nil {
		return nil, err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, 1<<20))
	switch {
	case err != nil:
		return nil, err
	case resp.StatusCode == http.StatusNotFound:
		return nil, errors.New("this is not the ops address of a node")
	case resp.StatusCode != http.StatusOK:
		return nil, errors.New(strings.TrimSpace(string(body)))
	}
	if err := json.Unmarshal(body, &checks); err != nil {
		return nil, err
	}
	return checks, nil
}
