package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"

	"xiangyi/cloud/nodeapi"
)

// pausedAdvice follows every real recovery.
func pausedAdvice(ops string) string {
	return "Connectors are paused: hospital messages, payments, platform uploads and routine SMS wait. Alarms and sign-in\n" +
		"codes are sent. Make sure that no other copy of this county runs, check the records, then run:\n" +
		"  xyctl restore resume --node " + ops + "\n"
}

// restoreResume starts the connectors of a recovered county.
func restoreResume(out io.Writer, args []string) error {
	var node string
	if err := options("restore resume", args, func(f *flag.FlagSet) { f.StringVar(&node, "node", "", "") }); err != nil {
		return err
	}
	if node == "" {
		return errors.New("--node (the local node's ops address) is needed")
	}
	var answer nodeapi.Resumed
	if err := request(context.Background(), http.MethodPost, node, nodeapi.ResumePath, &answer); err != nil {
		return err
	}
	text := "Connectors were not paused; nothing changed."
	if answer.WasPaused {
		text = "Connectors are resumed. What waited is sent now."
	}
	_, err := fmt.Fprintln(out, text)
	return err
}

// ofRecoveredCopy reports each rehearsal, and paused connectors once.
func ofRecoveredCopy(all []answer) (out []finding) {
	paused := false
	for i := range all {
		n := all[i].node
		if n == nil {
			continue
		}
		paused = paused || n.ConnectorsPaused
		if n.Rehearsal {
			out = append(out, finding{
				Where:  n.Node,
				Code:   "rehearsal",
				What:   "it is a recovery rehearsal: it contacts nothing and makes no backups",
				Do:     "when you have checked the records, stop it and delete its data and keys",
				WhatZH: "这是恢复演练：不对外连接，也不做备份",
				DoZH:   "核对完毕后停止该节点，并删除它的数据和密钥",
			})
		}
	}
	if !paused {
		return out
	}
	return append(out, finding{
		Where:  "county",
		Code:   "connectors-paused",
		Grave:  true,
		What:   "connectors are paused after a recovery: hospital messages, payments, platform uploads and routine SMS wait",
		Do:     "make sure that no other copy of this county runs, check the records, then run xyctl restore resume",
		WhatZH: "恢复之后对外接口已暂停：医院消息、支付、平台上报和普通短信都在等待",
		DoZH:   "确认没有本县的其他副本在运行，核对数据，然后运行 xyctl restore resume",
	})
}
