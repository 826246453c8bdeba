package subscribers

import (
	"errors"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/jwks"
)

// KindClient is the kind of registered FHIR clients. cloud/connect/fhir serves them.
const KindClient protocol.Kind = "fhir-client"

// Grants that a FHIR client can have in addition to care.Classes.
const (
	GrantPatients       = "patients"
	GrantText           = "text"
	GrantDrugs          = "drugs"
	GrantResults        = "results"
	GrantConversations  = "conversations"
	GrantRecordings     = "recordings"
	GrantAllergies      = "allergies"
	GrantMedicinesInUse = "medicines-in-use"
)

// Grants lists everything that a FHIR client can be granted.
var Grants = slices.Concat(care.Classes, []care.Class{
	{Name: GrantPatients, Title: "患者假名及脱敏信息"},
	{Name: GrantText, Title: "病历和报告正文"},
	{Name: GrantDrugs, Title: "处方药品（不再提供医生和机构）"},
	{Name: GrantResults, Title: "体征、检查申请和报告"},
	{Name: GrantConversations, Title: "问诊对话"},
	{Name: GrantRecordings, Title: "问诊录音录像和附件"},
	{Name: GrantAllergies, Title: "患者的过敏记录"},
	{Name: GrantMedicinesInUse, Title: "正在用的药（不再提供医生和机构）"},
	prescribing,
})

const maxEndpoints = 10

// Client is a SMART Backend Services client. ID: its client_id.
type Client struct {
	Name      string        `json:"name"`
	Title     string        `json:"title"`
	Why       string        `json:"why"`
	Reads     []string      `json:"reads"`
	Keys      string        `json:"keys,omitempty"`      // JWK Set or its address; empty once revoked
	Endpoints []string      `json:"endpoints,omitempty"` // the only addresses that its subscriptions may use
	Serial    int           `json:"serial"`              // rises with every change, which ends its access tokens
	By        care.ID       `json:"by"`
	At        time.Time     `json:"at"`
	Rest      protocol.Rest `json:",unknown"`
}

var (
	ClientKind = care.Declare[Client](KindClient, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Security})
	AllClients = ClientKind.Index(protocol.Index{Name: "all"})
)

// ClientPartner names a FHIR client in the partner register and the audit log.
func ClientPartner(name string) care.ID { return "fhir." + care.ID(name) }

// ClientRef names a client's record.
func ClientRef(name string) protocol.Ref { return ClientKind.Ref(care.ID(name)) }

// ActiveClient refuses a client that is unknown, revoked or without a partner agreement in force.
func ActiveClient(r protocol.Reader, name string) (Client, error) {
	c, err := care.ReadOrNone(r, ClientKind, ClientRef(name).ID)
	if err != nil || c.Keys == "" {
		return c, orRefuse(err, errNoClient())
	}
	return c, mayReceive(r, ClientPartner(name), c.Reads)
}

func errNoClient() error {
	return protocol.Refuse("no-client", "没有这个客户端，或者已经停用")
}

// collect treats a missing index as no records: during an upgrade the leader may not know the FHIR kinds yet.
func collect[T any](r protocol.Reader, c care.Collection[T], q protocol.Query) ([]care.Found[T], error) {
	found, err := care.All(r, c, q)
	if errors.Is(err, protocol.ErrNoIndex) {
		return nil, nil
	}
	return found, err
}

func clientPartners(r protocol.Reader) (out []care.Partner, err error) {
	found, err := collect(r, ClientKind, AllClients)
	for _, f := range found {
		if f.Value.Keys != "" {
			out = append(out, care.Partner{Name: ClientPartner(f.Value.Name), Title: f.Value.Title})
		}
	}
	return out, err
}

// Registration is the input of subscribers.fhir-register.
type Registration struct {
	Name      string   `json:"name"`
	Title     string   `json:"title"`
	Why       string   `json:"why"`
	Reads     []string `json:"reads,omitempty"`
	Keys      string   `json:"keys"`                // JWK Set, JWK, PEM, or the address of a JWK Set
	Endpoints string   `json:"endpoints,omitempty"` // one a line
	Replace   bool     `json:"replace,omitzero"`    // the client exists and is being edited
}

// Check implements care.Checked.
func (in Registration) Check() error {
	unknown := func(name string) bool {
		return !slices.ContainsFunc(Grants, func(c care.Class) bool { return c.Name == name })
	}
	switch endpoints := strings.Fields(in.Endpoints); {
	case !protocol.Site(in.Name).Valid():
		return protocol.Refuse("name-form", "简称只用小写字母、数字和短横线，最多 24 个").OnField("name")
	case strings.TrimSpace(in.Title) == "":
		return protocol.Refuse("title-missing", "请写明是哪个单位的什么系统").OnField("title")
	case strings.TrimSpace(in.Why) == "":
		return protocol.Refuse("reason-missing", "请写明数据用途").OnField("why")
	case len(in.Reads) == 0 || slices.ContainsFunc(in.Reads, unknown):
		return protocol.Refuse("no-class", "请从列表中选择授权范围").OnField("reads")
	case linksUnentitled(in.Reads, visitFHIRGrants):
		return errLinkage()
	case len(endpoints) > maxEndpoints || slices.ContainsFunc(endpoints, badEndpoint):
		return protocol.Refuse("endpoint-form", "通知地址最多 10 个，须以 https:// 开头，不带账号和查询参数").OnField("endpoints")
	}
	return nil
}

// badEndpoint allows plain HTTP on loopback only, for a local proxy.
func badEndpoint(endpoint string) bool {
	u, err := url.Parse(endpoint)
	if err != nil || u.Hostname() == "" || u.User != nil || strings.ContainsAny(endpoint, "?#") || len(endpoint) > 400 {
		return true
	}
	ip, _ := netip.ParseAddr(u.Hostname()) // zero for a host name
	return u.Scheme != "https" && (u.Scheme != "http" || !ip.IsLoopback() && u.Hostname() != "localhost")
}

func registerClient() care.Action {
	return care.Do(step("subscribers.fhir-register", "登记 FHIR 客户端"), func(d *care.Deed, in Registration) error {
		keys, err := jwks.Normalise(in.Keys)
		if address := strings.TrimSpace(in.Keys); !badEndpoint(address) {
			keys, err = address, nil
		}
		if errors.Is(err, jwks.ErrPrivate) {
			return protocol.Refuse("key-private", "这是私钥，未予保存。请对方更换密钥，只提供公钥").OnField("keys")
		} else if errors.Is(err, jwks.ErrUnreadable) {
			return protocol.Refuse("key-form", "公钥不完整或格式有误。请原样粘贴完整的 PEM 或 JWKS，不要混用").OnField("keys")
		} else if err != nil {
			return protocol.Refuse("key-form", "请粘贴 1 至 5 把公钥：RSA（2048 至 8192 位）或 EC P-384").OnField("keys")
		}
		c, err := care.ReadOrNone(d, ClientKind, ClientRef(in.Name).ID)
		if err != nil || c.Name != "" && !in.Replace {
			return orRefuse(err, protocol.Refuse("name-taken", "该 client_id 已登记，请在列表中修改").OnField("name"))
		}
		c.Name, c.Title, c.Why = in.Name, strings.TrimSpace(in.Title), strings.TrimSpace(in.Why)
		c.Reads, c.Keys, c.Endpoints = in.Reads, keys, strings.Fields(in.Endpoints)
		return c.write(d)
	})
}

func revokeClient() care.Action {
	return care.Do(step("subscribers.fhir-revoke", "停用 FHIR 客户端"), func(d *care.Deed, in Which) error {
		c, err := care.ReadOrNone(d, ClientKind, ClientRef(in.Name).ID)
		if err != nil || c.Keys == "" {
			return orRefuse(err, errNoClient())
		}
		c.Keys = ""
		return c.write(d)
	})
}

func (c *Client) write(d *care.Deed) error {
	c.Serial, c.By, c.At = c.Serial+1, d.Actor.ID, d.Now()
	return care.Put(d, ClientKind, ClientRef(c.Name).ID, c)
}
