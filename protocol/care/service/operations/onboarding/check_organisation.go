package onboarding

import (
	"strings"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/codec/normal"
	"xiangyi/protocol/seal"
)

func squeezed(name string) string { return strings.Join(strings.Fields(normal.Text(name)), "") }

// organisation finds one by its ID or its whole name. Both results are nil if there is none.
func (c *checker) organisation(text string) (found *care.Found[care.Organisation], _ *protocol.Refusal) {
	name := squeezed(text)
	for i := range c.organisations {
		o := &c.organisations[i]
		switch {
		case strings.EqualFold(string(o.Ref.ID), name):
			return o, nil
		case squeezed(o.Value.Name) != name:
		case found != nil:
			return nil, protocol.Refuse("organisation-unclear", "有几个机构同名，请改写编号：%s / %s", string(found.Ref.ID), string(o.Ref.ID))
		default:
			found = o
		}
	}
	return found, nil
}

// township finds a station's health centre, or has it made. A new one's ID derives from its name, so that workbooks
// that are previewed side by side agree on it.
func (c *checker) township(r *Row) {
	name := r.Cells["township"]
	if name == "" {
		return
	}
	found, why := c.organisation(name)
	switch {
	case why != nil:
		c.refuse(r, "township", why)
	case found != nil:
		r.Cells["township-id"] = string(found.Ref.ID)
	case care.ID(strings.ToLower(name)).Valid():
		c.refuse(r, "township", protocol.Refuse("no-such-township", "没有这个编号的卫生院，请改写它的名称"))
	default:
		r.Cells["township-id"], r.Cells["township-new"] = "t"+seal.Sum([]byte(squeezed(name))).String()[:8], "true"
		if key := [2]string{"township", r.Cells["township-id"]}; c.seen[key] == 0 {
			c.seen[key] = r.Line
			c.warn(r, "township", protocol.Refuse("township-new", "尚无这家卫生院，将按这个名称新建"))
		}
	}
}
