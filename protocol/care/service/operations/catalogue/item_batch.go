package catalogue

import (
	"slices"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/internal/sorting"
)

// Several is the input of a step that takes items together. One refusal leaves all as they were.
type Several struct {
	IDs []string `json:"ids,omitzero"`
}

// Check implements care.Checked.
func (in Several) Check() error {
	if len(in.IDs) == 0 || len(in.IDs) > protocol.MaxWrites {
		return protocol.Refuse("items-missing", "请勾选 1 到 %d 个服务事项", protocol.MaxWrites).OnField("ids")
	}
	return nil
}

func together(a care.Action, one func(*care.Deed, Named) error) care.Action {
	return care.Do(a, func(d *care.Deed, in Several) error {
		for _, id := range slices.Compact(sorting.Sorted(slices.Values(in.IDs))) {
			if err := one(d, Named{care.ID(id)}); err != nil {
				return err
			}
		}
		return nil
	})
}

func submitSeveral() care.Action {
	return together(step("catalogue.submit-several", "一起提交审核", operators), submitItem)
}

func onlineSeveral() care.Action {
	return together(step("catalogue.online-several", "一起审核上线", overseers), openItem)
}
