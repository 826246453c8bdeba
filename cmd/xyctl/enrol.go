package main

import (
	"flag"
	"fmt"
	"io"
	"net/url"
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care/service/operations/stations"
)

// enrolStation makes a one-time code for a station's machine.
func enrolStation(out io.Writer, args []string) error {
	var o operator
	var site, hours string
	var replace bool
	if err := options("enrol", args, func(f *flag.FlagSet) {
		o.flags(f, "portal")
		f.StringVar(&site, "site", "", "")
		f.StringVar(&hours, "hours", "", "")
		f.BoolVar(&replace, "replace", false, "")
	}); err != nil {
		return err
	}
	action := stations.Invite
	if replace {
		action = stations.Replace
	}
	s, err := o.do(action, url.Values{"site": {site}, "hours": {hours}})
	if err != nil {
		return err
	}
	if !strings.Contains(s.Code.Text, " ") { // the nodes announce no address
		s.Code.Text += " n1.county.example:4222"
		s.Code.Until += ". Put the address at which stations reach the county behind the code"
	}
	_, err = fmt.Fprintf(out, "%s\n\nIt lets one machine in as %s, until %s. At the machine type it, or run:\n  sudo xyctl join \"%[4]s\"\n"+
		"If it is configured already, run before its program is started:\n  xiangyi-station -config /etc/xiangyi/station.json -enrol \"%[4]s\"\n"+
		"Then compare the fingerprint that it shows with the portal's page of the station.\n", s.Code.Code, s.Code.Site, s.Code.Until, s.Code.Text)
	return err
}

// endStation gives the commands that shut a station out, or close it.
func endStation(action protocol.ActionName, done string) func(io.Writer, []string) error {
	return func(out io.Writer, args []string) error {
		var o operator
		var site, reason string
		if err := options(string(action), args, func(f *flag.FlagSet) {
			o.flags(f, "portal")
			f.StringVar(&site, "site", "", "")
			f.StringVar(&reason, "reason", "", "")
		}); err != nil {
			return err
		}
		s, err := o.do(action, url.Values{"site": {site}, "reason": {reason}})
		if err == nil {
			_, err = fmt.Fprintf(out, "%s %s; it is on record as %s.\n", site, done, s.Change)
		}
		return err
	}
}
