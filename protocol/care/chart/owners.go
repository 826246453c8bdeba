package chart

import "xiangyi/protocol/care"

func (s *SkinTest) BelongsTo(care.ID) care.Owner { return care.Owner{Site: s.Site, Author: s.By} }
