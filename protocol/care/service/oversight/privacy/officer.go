package privacy

import (
	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

func setOfficer() care.Action {
	return care.Do(deed("privacy.officer", "公布个人信息保护负责人", 0, care.Supervisor), func(d *care.Deed, in care.Officer) error {
		draft := protocol.Draft{Ref: care.OfficerRef, Scopes: []protocol.Scope{protocol.CatalogueScope}}
		_, err := care.Write(d, care.OfficerKind, draft, &in)
		return err
	})
}
